package io.evenkeel.server.config;

import io.evenkeel.dashboard.api.ApiSettings;
import io.evenkeel.dashboard.api.Permission;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys of {@code api}. */
final class ApiReader {

    private static final String HOST = "127.0.0.1";
    /** Next to the ports of metrics. */
    private static final int PORT = 9467;
    private static final Pattern LOOPBACK = Pattern.compile("localhost|127(\\.\\d{1,3}){3}|::1|0:0:0:0:0:0:0:1");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._@-]{1,64}");

    private final SecretReader secrets = new SecretReader();

    Api read(Section section) {
        String host = section.text("host", HOST);
        int port = section.integer("port", PORT, 0, 65_535);
        var tls = section.has("tls") ? Optional.of(tls(section.section("tls"))) : Optional.<ApiSettings.Tls>empty();
        var tokens = tokens(section.sections("tokens"));
        boolean plaintext = section.flag("allowPlaintext", false);
        if (tls.isEmpty() && !plaintext && !LOOPBACK.matcher(host).matches()) {
            section.complain("host", "must be loopback (" + HOST + ", localhost, ::1) without tls:"
                    + " tokens would be sent unencrypted");
        }
        return new Api(new ApiSettings(host, port, tls), tokens);
    }

    private static ApiSettings.Tls tls(Section section) {
        return new ApiSettings.Tls(Path.of(section.text("certificateChain")), Path.of(section.text("privateKey")));
    }

    private List<Api.Token> tokens(List<Section> sections) {
        var names = new HashSet<String>();
        var tokens = new ArrayList<Api.Token>();
        for (var section : sections) {
            var token = token(section);
            if (!names.add(token.name())) {
                section.complain("name", "must not be the name of another token, was '" + token.name() + "'");
            }
            tokens.add(token);
        }
        return tokens;
    }

    private Api.Token token(Section section) {
        String name = section.text("name");
        if (!NAME.matcher(name).matches()) {
            section.complain("name", "must be 1 to 64 letters, digits, '.', '_', '@' and '-', was '" + name + "'");
        }
        return new Api.Token(name, secrets.required(section, "token"), Permission
                .valueOf(section.choice("access", "operate", "read", "operate", "act").toUpperCase(Locale.ROOT)));
    }
}
