/**
 * What applications use to stay up through a failover. Start at {@link io.evenkeel.client.FailoverClient}. The Python
 * package in modules/client-python has the same rules.
 */
@NullMarked
package io.evenkeel.client;

import org.jspecify.annotations.NullMarked;
