import java.lang.reflect.Field;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.HashMap;
import java.util.Map;
import org.apache.spark.sql.catalyst.catalog.CatalogTable;
import org.apache.spark.sql.hive.HiveExternalCatalog;
import org.apache.spark.sql.hive.client.HiveClient;

/**
 * Caches the Hive metastore's answers about tables in tests, until the next write to the metastore.
 *
 * Spark asks several times at each mention of a table. Every write goes to the metastore, and every answer came from it. An
 * embedded metastore has no other writer. Spark makes one call at a time.
 */
public class TablesAskedOnce implements InvocationHandler {
    private final Map answersByTable = new HashMap();
    private HiveClient metastore;

    public void putInto(HiveExternalCatalog catalog) throws Exception {
        metastore = catalog.client();
        Field client = HiveExternalCatalog.class.getDeclaredField("client");
        client.setAccessible(true);
        client.set(catalog, Proxy.newProxyInstance(HiveClient.class.getClassLoader(), new Class[] {HiveClient.class}, this));
    }

    public Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("getTable") || name.equals("tableExists")) {
            Map answers = answersAbout((String) arguments[1]);
            String question = name + " in " + arguments[0];
            if (!answers.containsKey(question)) {
                answers.put(question, ask(method, arguments));
            }
            return answers.get(question);
        }
        if (name.equals("createTable")) {
            answersAbout(((CatalogTable) arguments[0]).identifier().table()).clear();
        } else if (!name.matches("get.*|list.*|.*Exists|version")) {
            answersByTable.clear();
        }
        return ask(method, arguments);
    }

    private Map answersAbout(String table) {
        answersByTable.putIfAbsent(table.toLowerCase(), new HashMap());
        return (Map) answersByTable.get(table.toLowerCase());
    }

    private Object ask(Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(metastore, arguments);
        } catch (InvocationTargetException wrapped) {
            throw wrapped.getCause();
        }
    }
}
