/** The status of the fleet as records, for every user interface that shows it. */
@NullMarked
package io.evenkeel.admin.status;

import org.jspecify.annotations.NullMarked;
