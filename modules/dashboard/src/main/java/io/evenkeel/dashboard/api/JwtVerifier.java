package io.evenkeel.dashboard.api;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.crypto.ECDSAVerifier;
import com.nimbusds.jose.crypto.RSASSAVerifier;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.evenkeel.dashboard.api.TrustedProxy.Identity;
import io.evenkeel.http.Request;
import java.text.ParseException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Verifies the ID token of an OpenID Connect provider, or {@code x-amzn-oidc-data} of a load balancer. */
record JwtVerifier(ProxySettings.Jwt settings, JwtKeys keys, InstantSource clock) implements TrustedProxy.Verifier {

    /** The clock of the issuer may be ahead. */
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

    @Override
    public Optional<Identity> verify(Request request) throws LoginRefusedException {
        String text = request.header(settings.header()).replaceFirst("^(?i:Bearer) +", "");
        if (!text.contains(".")) {
            return Optional.empty();
        }
        try {
            var jwt = SignedJWT.parse(text);
            var claims = claims(jwt);
            // Before the signature, so that a token for another application causes no request for a key.
            checkClaims(claims);
            require(isSigned(jwt), "has a wrong signature");
            return Optional.of(identity(claims));
        } catch (ParseException | JOSEException | RuntimeException _) {
            // The library also throws unchecked exceptions for some input. Its messages can quote the token.
            throw new LoginRefusedException("the JWT is malformed, or its algorithm does not fit its key");
        }
    }

    /** A load balancer writes issuer, audience and expiry into the header, which is signed too. */
    private JWTClaimsSet claims(SignedJWT jwt) throws ParseException, LoginRefusedException {
        if (settings.loadBalancer() == null) {
            return jwt.getJWTClaimsSet();
        }
        var header = jwt.getHeader();
        // The same keys sign for the load balancers of all AWS accounts.
        require(settings.loadBalancer().equals(header.getCustomParam("signer")), "is of another load balancer");
        var claims = new HashMap<>(jwt.getJWTClaimsSet().toJSONObject());
        claims.put("iss", header.getCustomParam("iss"));
        claims.put("aud", header.getCustomParam("client"));
        claims.put("exp", header.getCustomParam("exp"));
        return JWTClaimsSet.parse(claims);
    }

    private void checkClaims(JWTClaimsSet claims) throws LoginRefusedException {
        var now = clock.instant();
        var expiry = claims.getExpirationTime();
        var start = claims.getNotBeforeTime();
        require(settings.issuer().equals(claims.getIssuer()), "has another issuer");
        require(claims.getAudience().contains(settings.audience()), "has another audience");
        require(expiry != null && now.isBefore(expiry.toInstant()), "has expired, or has no expiry");
        require(start == null || start.toInstant().isBefore(now.plus(CLOCK_SKEW)), "is not valid yet");
    }

    /** The key selects the verifier, which refuses an algorithm of another family, such as HS256. */
    private boolean isSigned(SignedJWT jwt) throws JOSEException, LoginRefusedException {
        return switch (keys.find(String.valueOf(jwt.getHeader().getKeyID())).orElse(null)) {
            case RSAKey key -> jwt.verify(new RSASSAVerifier(key));
            case ECKey key -> jwt.verify(new ECDSAVerifier(key));
            case null, default -> throw new LoginRefusedException("the JWT names no known RSA or EC key");
        };
    }

    private Identity identity(JWTClaimsSet claims) throws ParseException, LoginRefusedException {
        String name = Objects.requireNonNullElse(claims.getStringClaim(settings.nameClaim()), "");
        require(!name.isBlank(), "has no claim " + settings.nameClaim());
        require(!settings.nameClaim().equals("email")
                || !"false".equals(String.valueOf(claims.getClaim("email_verified"))),
                "has an email address that is not verified");
        return new Identity(name, switch (claims.getClaim(settings.groupsClaim())) {
            case List<?> groups -> groups.stream().map(String::valueOf).toList();
            case String group -> List.of(group);
            case null, default -> List.of();
        });
    }

    private static void require(boolean condition, String otherwise) throws LoginRefusedException {
        if (!condition) {
            throw new LoginRefusedException("the JWT " + otherwise);
        }
    }
}
