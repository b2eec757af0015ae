import static java.nio.charset.StandardCharsets.UTF_8;

import io.evenkeel.events.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.security.Provider;
import java.security.Security;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslServer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.plain.internals.PlainSaslServer;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/** A real broker with the authentication of Amazon MSK. cloud.py authorizes each request by the role's IAM policy. */
public final class Msk extends StandardAuthorizer {

    private static final String MECHANISM = "AWS_MSK_IAM";

    private final Set<String> allowed = ConcurrentHashMap.newKeySet();

    public static void main(String[] arguments) throws Exception {
        var provider = new Provider(MECHANISM, "1", "") {};
        provider.put("SaslServerFactory." + MECHANISM, SaslFactory.class.getName());
        Security.addProvider(provider);
        StandIn.main(new String[]{"kafka"});
    }

    @Override
    public List<AuthorizationResult> authorize(AuthorizableRequestContext context, List<Action> actions) {
        return actions.stream()
                .map(action -> decide(context, action.resourcePattern().resourceType(), action.operation(),
                        action.resourcePattern().name()))
                .toList();
    }

    @Override
    public AuthorizationResult authorizeByResourceType(AuthorizableRequestContext context, AclOperation operation,
            ResourceType type) {
        return decide(context, type, operation, "*");
    }

    private AuthorizationResult decide(AuthorizableRequestContext context, ResourceType type, AclOperation operation,
            String name) {
        String question = String.join("/", context.principal().getName(), type.name(), operation.name(), name);
        if (context.principal().equals(KafkaPrincipal.ANONYMOUS) || allowed.contains(question) || ask(question)) {
            allowed.add(question);
            return AuthorizationResult.ALLOWED;
        }
        return AuthorizationResult.DENIED;
    }

    private static boolean ask(String question) {
        try (var answer = URI.create("http://127.0.0.1:9099/" + question).toURL().openStream()) {
            return new String(answer.readAllBytes(), UTF_8).equals("True");
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    public static final class SaslFactory extends PlainSaslServer.PlainSaslServerFactory {
        @Override
        public SaslServer createSaslServer(String mechanism, String protocol, String server, Map<String, ?> settings,
                CallbackHandler handler) {
            return new SaslSession();
        }
    }

    /** The session token that cloud.py gives to a machine is the name of its role. */
    private static final class SaslSession extends PlainSaslServer {

        private String role;

        SaslSession() {
            super(null);
        }

        @Override
        public byte[] evaluateResponse(byte[] request) {
            role = Json.tree(new String(request, UTF_8)).required("x-amz-security-token").asText();
            return "{\"version\": \"2020_10_22\", \"request-id\": \"1\"}".getBytes(UTF_8);
        }

        @Override
        public boolean isComplete() {
            return role != null;
        }

        @Override
        public String getAuthorizationID() {
            return role;
        }

        @Override
        public Object getNegotiatedProperty(String name) {
            return null;
        }
    }
}
