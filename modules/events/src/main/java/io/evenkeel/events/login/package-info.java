/** How probes, actions and the writer log in to a cluster. */
@NullMarked
package io.evenkeel.events.login;

import org.jspecify.annotations.NullMarked;
