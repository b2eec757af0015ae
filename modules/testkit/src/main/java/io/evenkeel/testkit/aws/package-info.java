/** The simulated AWS: one HTTP endpoint with state, for the calls that Evenkeel makes and for the AWS CLI. */
@NullMarked
package io.evenkeel.testkit.aws;

import org.jspecify.annotations.NullMarked;
