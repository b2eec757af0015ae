/** {@code evenkeel run}: starts the topologies, the actions and the channels, and publishes the policy. */
@NullMarked
package io.evenkeel.cli.run;

import org.jspecify.annotations.NullMarked;
