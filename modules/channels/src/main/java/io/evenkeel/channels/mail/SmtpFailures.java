package io.evenkeel.channels.mail;

import io.evenkeel.channels.Channel.Receipt;
import io.evenkeel.channels.Redactor;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;

/**
 * Turns errors of a mail server into receipts. A reply 4yz is temporary, and 5yz is permanent (RFC 5321, section
 * 4.2.1). But a 5yz about login, sender or recipients is a problem of the channel, so the mail is tried again. Only a
 * 5yz about the content or the size rejects the mail.
 */
final class SmtpFailures {

    private static final int TOO_LARGE = 552;

    private SmtpFailures() {}

    static Receipt of(MessagingException failure, Redactor redactor) {
        return switch (failure) {
            case AuthenticationFailedException _ -> later("login failed", failure, redactor);
            case SMTPSenderFailedException sender when sender.getReturnCode() == TOO_LARGE ->
                refused("too large", failure, redactor);
            case SMTPSenderFailedException _ -> later("sender not accepted", failure, redactor);
            case SMTPAddressFailedException _ -> later("recipient not accepted", failure, redactor);
            case SMTPSendFailedException sent -> ofCommand(sent, redactor);
            default -> later("no mail sent", failure, redactor);
        };
    }

    private static Receipt ofCommand(SMTPSendFailedException failure, Redactor redactor) {
        int code = failure.getReturnCode();
        boolean permanent =
                code / 100 == 5 && !isLogin(code) && !failure.getCommand().startsWith("MAIL") && !isUnverified(failure);
        return permanent || code == TOO_LARGE
                ? refused("mail not accepted", failure, redactor)
                : later("mail not accepted", failure, redactor);
    }

    /** Amazon SES reports an address that is not verified only after it has received the content. */
    private static boolean isUnverified(SMTPSendFailedException failure) {
        return text(failure).contains("not verified");
    }

    /** RFC 4954, section 6. 530 can also ask for STARTTLS (RFC 3207). */
    private static boolean isLogin(int code) {
        return code == 530 || code == 534 || code == 535 || code == 538;
    }

    private static Receipt later(String what, MessagingException failure, Redactor redactor) {
        return new Receipt.RetryLater(redactor.detail(what + ": " + message(failure)), Optional.empty());
    }

    private static Receipt refused(String what, MessagingException failure, Redactor redactor) {
        return new Receipt.Rejected(redactor.detail(what + ": " + message(failure)));
    }

    /** For recipients the reply of the server is in the innermost exception, otherwise in the outermost. */
    private static String message(MessagingException failure) {
        String own = text(failure);
        String inner = text(innermost(failure));
        return own.contains(inner) ? own : own + ": " + inner;
    }

    private static Exception innermost(MessagingException failure) {
        Exception next = failure;
        while (next instanceof MessagingException messaging && messaging.getNextException() != null) {
            next = messaging.getNextException();
        }
        return next;
    }

    private static String text(Exception failure) {
        return Objects.requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    }
}
