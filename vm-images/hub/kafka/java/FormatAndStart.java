package drydock;

/** Formats the storage unless that is done, and starts the server in the same JVM. Arguments: cluster id, properties. */
public final class FormatAndStart {
    public static void main(String[] arguments) {
        String[] format = {"format", "--ignore-formatted", "--cluster-id=" + arguments[0], "--config", arguments[1]};
        int status = kafka.tools.StorageTool.execute(format, System.out);
        if (status != 0) System.exit(status);
        kafka.Kafka.main(new String[] {arguments[1]});
    }
}
