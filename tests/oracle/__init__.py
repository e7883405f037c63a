"""An independent oracle for the ordering rules. It handles one event at a time, with no closed form and no SQL."""
