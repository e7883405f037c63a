package bench;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.spark.api.java.function.FlatMapGroupsWithStateFunction;
import org.apache.spark.api.java.function.MapFunction;
import org.apache.spark.sql.Encoders;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.RowFactory;
import org.apache.spark.sql.SparkSession;
import org.apache.spark.sql.streaming.GroupState;
import org.apache.spark.sql.streaming.GroupStateTimeout;
import org.apache.spark.sql.streaming.OutputMode;
import org.apache.spark.sql.streaming.StreamingQueryException;
import org.apache.spark.sql.streaming.Trigger;
import org.apache.spark.sql.types.StructType;

/** The job of streaming_job.py on the JVM, with the same rule and output. jvm_job.py compiles and calls it. */
public final class StreamingJob {
    private static final String[] INPUT = {
        "sequence_id", "unix_micros(arrived_at)", "position", "sequence_number", "message_id", "body"
    };
    private static final String OUTPUT =
        "arrived_us long, position long, number long, message_id string, body string,"
            + " verdict string, settled_us long, sequence_id string";
    private static final Comparator<Message> BY_ARRIVAL =
        Comparator.comparingLong(Message::arrivedUs).thenComparingLong(Message::position);

    record Message(long arrivedUs, long position, long number, String id, String body) implements Serializable {
        static Message of(Row input) {
            return new Message(
                input.getLong(1), input.getLong(2), input.getLong(3), input.getString(4), input.getString(5));
        }
    }

    /** The stored state of one sequence. `held` is in order of arrival, which is also the order of the deadlines. */
    public static final class Sequence implements Serializable {
        long expected = 1;
        final LinkedHashMap<Long, Message> held = new LinkedHashMap<>();
    }

    /** One sequence during one batch. */
    private record Batch(String sequenceId, Sequence sequence, long bakeUs, List<Row> settled) {
        /** Releases, holds or bypasses the next arrival. */
        void receive(Message message) {
            advance(message.arrivedUs);
            if (message.number < sequence.expected || sequence.held.containsKey(message.number)) {
                settle(message, "bypass", message.arrivedUs);
            } else {
                sequence.held.put(message.number, message);
                release(message.arrivedUs);
            }
        }

        /** Skips the gaps below each message whose bake time has ended. */
        void advance(long clockUs) {
            while (!sequence.held.isEmpty()) {
                long deadlineUs = sequence.held.values().iterator().next().arrivedUs + bakeUs;
                if (deadlineUs > clockUs) {
                    break;
                }
                sequence.expected = Collections.min(sequence.held.keySet());
                release(deadlineUs);
            }
        }

        private void release(long atUs) {
            Message next;
            while ((next = sequence.held.remove(sequence.expected)) != null) {
                settle(next, "released", atUs);
                sequence.expected++;
            }
        }

        private void settle(Message message, String verdict, long atUs) {
            settled.add(RowFactory.create(
                message.arrivedUs, message.position, message.number, message.id, message.body,
                verdict, atUs, sequenceId));
        }
    }

    private static Iterator<Row> order(
            String sequenceId, Iterator<Row> rows, GroupState<Sequence> state, long bakeUs, long clockUs) {
        List<Message> arrivals = new ArrayList<>();
        rows.forEachRemaining(row -> arrivals.add(Message.of(row)));
        arrivals.sort(BY_ARRIVAL);

        Sequence sequence = state.exists() ? state.get() : new Sequence();
        Batch batch = new Batch(sequenceId, sequence, bakeUs, new ArrayList<>());
        arrivals.forEach(batch::receive);
        batch.advance(clockUs);
        state.update(sequence);
        if (!sequence.held.isEmpty()) {
            // The next batch looks at the deadlines, even if it has no message of this sequence.
            state.setTimeoutDuration(1);
        }
        return batch.settled.iterator();
    }

    /** Orders the new rows of a Delta table up to a clock, and appends the verdicts to `folder`/verdicts. */
    public static void run(SparkSession spark, String source, String folder, long bakeUs, long clockUs)
            throws StreamingQueryException, TimeoutException {
        SparkSession session = spark.newSession();
        // Each partition has a state store, and Spark does not merge the partitions of a stream.
        session.conf().set("spark.sql.shuffle.partitions", spark.sparkContext().defaultParallelism());
        session.conf().set("spark.sql.streaming.noDataMicroBatches.enabled", false);

        MapFunction<Row, String> sequenceOf = row -> row.getString(0);
        FlatMapGroupsWithStateFunction<String, Row, Sequence, Row> ordering =
            (sequenceId, rows, state) -> order(sequenceId, rows, state, bakeUs, clockUs);
        session.readStream()
            .table(source)
            .selectExpr(INPUT)
            .groupByKey(sequenceOf, Encoders.STRING())
            .flatMapGroupsWithState(
                ordering,
                OutputMode.Append(),
                Encoders.javaSerialization(Sequence.class),
                Encoders.row(StructType.fromDDL(OUTPUT)),
                GroupStateTimeout.ProcessingTimeTimeout())
            .writeStream()
            .format("delta")
            .trigger(Trigger.AvailableNow())
            .option("checkpointLocation", folder + "/checkpoint")
            .start(folder + "/verdicts")
            .awaitTermination();
    }
}
