/** The main process: starts the topologies, the actions and the channels, and publishes the policy. */
@NullMarked
package io.evenkeel.server.run;

import org.jspecify.annotations.NullMarked;
