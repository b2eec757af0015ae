/**
 * The history of the last 30 days, as the dashboard shows it. It is computed from the topics, and has no other store.
 * So each {@code serve} process shows the same past, and the person on call depends on no database.
 */
@NullMarked
package io.evenkeel.admin.past;

import org.jspecify.annotations.NullMarked;
