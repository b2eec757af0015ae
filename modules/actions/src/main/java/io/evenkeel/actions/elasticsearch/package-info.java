/**
 * Write blocks and allocation exclusions. Evenkeel notes each in the cluster's own settings, so that it removes only
 * what it has set, even after a crash.
 */
@NullMarked
package io.evenkeel.actions.elasticsearch;

import org.jspecify.annotations.NullMarked;
