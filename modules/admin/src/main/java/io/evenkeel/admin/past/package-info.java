/** The last 30 days, as the dashboard shows them. The topics are their only store (decision 0093). */
@NullMarked
package io.evenkeel.admin.past;

import org.jspecify.annotations.NullMarked;
