package drydock;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.Permission;
import org.apache.cassandra.service.CassandraDaemon;

/** Starts Cassandra, then serves bin/nodetool. Argument: ADDRESS/PORT. */
@SuppressWarnings("removal")
public final class Node {
    public static void main(String[] arguments) throws IOException {
        System.setOut(NodetoolCall.redirected(1, System.out));
        System.setErr(NodetoolCall.redirected(2, System.err));
        CassandraDaemon.main(new String[0]);
        System.setSecurityManager(new ExitTrap());
        String[] address = arguments[0].split("/");
        try (var server = new ServerSocket(Integer.parseInt(address[1]), 50, InetAddress.getByName(address[0]))) {
            while (true) new NodetoolCall(server.accept()).start();
        }
    }

    /** nodetool's exit ends its call, not the node. Cassandra's own manager still confines user-defined functions. */
    private static final class ExitTrap extends SecurityManager {
        private final SecurityManager cassandra = System.getSecurityManager();

        @Override
        public void checkExit(int status) {
            if (Thread.currentThread() instanceof NodetoolCall call) {
                call.end(status);
                throw new Error("exited");
            }
            cassandra.checkExit(status);
        }

        @Override
        public void checkPermission(Permission permission) {
            cassandra.checkPermission(permission);
        }

        @Override
        public void checkPermission(Permission permission, Object context) {
            cassandra.checkPermission(permission, context);
        }

        @Override
        public void checkPackageAccess(String name) {
            cassandra.checkPackageAccess(name);
        }

        @Override
        public void checkAccess(Thread thread) {
            cassandra.checkAccess(thread);
        }

        @Override
        public void checkAccess(ThreadGroup group) {
            cassandra.checkAccess(group);
        }
    }
}
