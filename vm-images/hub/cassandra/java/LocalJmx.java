package drydock;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.URI;
import java.util.Map;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorProvider;
import javax.management.remote.JMXProviderException;
import javax.management.remote.JMXServiceURL;

/** Connects nodetool to the JVM that it runs in. The image's JDK has no JMX over RMI. */
public final class LocalJmx implements JMXConnectorProvider {
    @Override
    public JMXConnector newJMXConnector(JMXServiceURL url, Map<String, ?> environment) throws IOException {
        String host = URI.create(url.getURLPath().substring("/jndi/".length())).getHost();
        if (host == null || NetworkInterface.getByInetAddress(InetAddress.getByName(host)) == null)
            throw new JMXProviderException("Here, nodetool reaches only the node in its own container");
        // there is no connection to open, watch or close
        return (JMXConnector) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {JMXConnector.class},
                (proxy, method, arguments) -> method.getName().equals("getMBeanServerConnection")
                        ? ManagementFactory.getPlatformMBeanServer()
                        : null);
    }
}
