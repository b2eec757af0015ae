/** The figures of a drill or an incident, and the page that shows them. */
@NullMarked
package io.evenkeel.drills.report;

import org.jspecify.annotations.NullMarked;
