import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import org.apache.spark.rdd.RDD;
import org.apache.spark.sql.catalyst.optimizer.ConvertToLocalRelation;
import org.apache.spark.sql.catalyst.plans.logical.LocalRelation;
import org.apache.spark.sql.catalyst.plans.logical.LogicalPlan;
import org.apache.spark.sql.catalyst.rules.Rule;
import org.apache.spark.sql.catalyst.trees.TreeNode;
import org.apache.spark.sql.execution.LogicalRDD;
import scala.Option;
import scala.collection.immutable.ArraySeq;
import scala.collection.immutable.Seq;

/**
 * A rule for Spark's optimizer in tests: the list of a Delta table's files is fetched once for each version.
 *
 * Delta keeps that list with Spark's workers, and each scan of the table begins with a job that filters it. Here Delta's
 * filter is applied to the same rows without a job. Delta's other queries of only that list also use these rows.
 * The project's queries are unchanged.
 */
public class FilesInDriver extends Rule {
    private final Map fetched = Collections.synchronizedMap(new WeakHashMap());

    public TreeNode apply(TreeNode plan) {
        if (plan instanceof LogicalRDD) {
            LogicalRDD kept = (LogicalRDD) plan;
            boolean isOfFiles = ("" + kept.rdd().name()).startsWith("Delta Table State");
            return isOfFiles ? (TreeNode) new LocalRelation(kept.output(), rows(kept.rdd()), false, Option.empty()) : plan;
        }
        if (plan.children().length() != 1) {
            return plan;
        }
        TreeNode child = (TreeNode) plan.children().apply(0);
        TreeNode local = apply(child);
        if (local == child) {
            return plan;
        }
        return ConvertToLocalRelation.apply((LogicalPlan) plan.withNewChildren(ArraySeq.unsafeWrapArray(new TreeNode[] {local})));
    }

    private Seq rows(RDD files) {
        if (!fetched.containsKey(files)) {
            fetched.put(files, ArraySeq.unsafeWrapArray(files.collect()));
        }
        return (Seq) fetched.get(files);
    }
}
