package io.evenkeel.channels.mail;

import io.evenkeel.channels.Channel;
import io.evenkeel.channels.Redactor;
import io.evenkeel.channels.Secret;
import io.evenkeel.core.notification.Notification;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLSocketFactory;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends mail over SMTP, with one connection per mail. Accepted means that the server has queued it, not that it was
 * delivered.
 */
public final class MailChannel implements Channel {

    private static final Logger LOG = LoggerFactory.getLogger(MailChannel.class);

    private final MailSettings settings;
    private final Session session;

    public MailChannel(MailSettings settings) {
        this(settings, Optional.empty());
    }

    MailChannel(MailSettings settings, Optional<SSLSocketFactory> trust) {
        this.settings = settings;
        this.session = MailSession.of(settings, trust);
    }

    /**
     * The library limits only each read, so the whole call gets a timeout here. An interrupt closes a virtual thread's
     * socket.
     */
    @Override
    public Receipt send(Notification notification) {
        var call = new FutureTask<>(() -> sendNow(notification));
        var thread = Thread.ofVirtual().name("evenkeel-mail").start(call);
        try {
            return call.get(settings.callTimeout().toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException _) {
            return later("no answer within " + settings.callTimeout().toMillis() + " ms");
        } catch (ExecutionException e) {
            // The message may contain a secret.
            return later("failed: " + Objects.requireNonNullElse(e.getCause(), e).getClass().getSimpleName());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return later("interrupted");
        } finally {
            thread.interrupt();
        }
    }

    private static Receipt later(String detail) {
        return new Receipt.RetryLater(detail, Optional.empty());
    }

    private Receipt sendNow(Notification notification) {
        String password;
        try {
            password = settings.login().map(MailSettings.Login::password).map(Secret::value).orElse("");
        } catch (IllegalStateException e) {
            return later("no secret: " + e.getMessage());
        }
        var redactor = Redactor.of(password.isEmpty() ? List.of() : secrets(password));
        try {
            var transport = (SMTPTransport) session.getTransport("smtp");
            try {
                return sent(transport, MailMessage.of(session, settings, notification), password, redactor);
            } finally {
                close(transport);
            }
        } catch (MessagingException e) {
            return SmtpFailures.of(e, redactor);
        }
    }

    /** The mail is sent or not by now, so a failure to close does not matter. */
    private static void close(SMTPTransport transport) {
        try {
            transport.close();
        } catch (MessagingException e) {
            LOG.atDebug().addKeyValue("error", e.getClass().getSimpleName()).log("failed to close the mail connection");
        }
    }

    /** AUTH PLAIN sends user and password as one string (RFC 4616), which servers may quote. */
    private List<String> secrets(String password) {
        String user = settings.login().map(MailSettings.Login::user).orElse("");
        return List.of(password, "\0" + user + "\0" + password, user + "\0" + user + "\0" + password);
    }

    private Receipt sent(SMTPTransport transport, MailMessage message, String password, Redactor redactor)
            throws MessagingException {
        if (settings.login().isPresent()) {
            transport.connect(settings.login().get().user(), password);
        } else {
            transport.connect();
        }
        try {
            transport.sendMessage(message, message.recipients(settings));
        } catch (SendFailedException e) {
            if (e.getValidSentAddresses() == null || e.getValidSentAddresses().length == 0) {
                throw e;
            }
            LOG.atWarn()
                    .addKeyValue("host", settings.host())
                    .addKeyValue("error", redactor.detail(String.valueOf(e.getMessage())))
                    .log("some recipients were rejected");
        }
        return new Receipt.Accepted(redactor.detail(String.valueOf(transport.getLastServerResponse())));
    }

    @Override
    public String toString() {
        return "mail over " + settings.host() + ":" + settings.port();
    }
}
