"""The table `orders`. PostgreSQL partitions it, and MySQL changes it in a compressed transaction."""

ROWS = "insert into shop.orders (id, line, price) values (1, 0, 1), (2, 0, 2), (3, 1, 3), (4, 1, 4), (5, 0, 5), (6, 1, 6)"
CREATE = {
    # Only the partitions have a primary key, so that a row keeps its key when it moves.
    "postgres": """
        create table shop.orders ({columns}) partition by list (line);
        create table shop.orders_2025 partition of shop.orders (primary key (id)) for values in (0);
        create table shop.orders_2026 partition of shop.orders (primary key (id)) for values in (1);
    """,
    "mysql": "create table shop.orders ({columns}, primary key (id));",
}
CHANGES = {
    # Row 1 escapes the truncate, 3 moves into it, and 4 moves afterwards. Only the snapshot has 5 and 6.
    "postgres": """
        update shop.orders set line = 1 - line where id in (1, 3);
        insert into shop.orders values (7, 0, 7, 'truncated'), (8, 1, 8, 'kept');
        truncate shop.orders_2025;
        update shop.orders set line = 0 where id = 4;
        insert into shop.orders values (2, 0, 20, 'again');
    """,
    # Key 2 is row 1 and then row 0 of one position.
    "mysql": """
        set binlog_transaction_compression = on;
        begin;
        update shop.orders set note = repeat('first', 100) where id in (1, 2);
        update shop.orders set note = 'second' where id = 2;
        commit;
    """,
}
