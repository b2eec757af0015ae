package io.evenkeel.core.cluster;

import java.util.regex.Pattern;

/** Finds the AWS Region in the name of a zone. */
public final class Regions {

    /**
     * Where all zones are whose names are not those of AWS. They count as one Region, because nothing shows that they
     * are apart. It equals no Region of AWS.
     */
    public static final String OUTSIDE_OF_AWS = "outside of AWS";

    private static final Pattern REGION = Pattern.compile("(?:[a-z]{2}|eusc)(?:-[a-z]+)+-[0-9]+");

    private Regions() {}

    /**
     * Both {@code us-east-1a} and the Local Zone {@code us-east-1-bos-1a} are in {@code us-east-1}. A name that is not
     * one of AWS is in {@link #OUTSIDE_OF_AWS}.
     */
    public static String ofZone(String zone) {
        var matcher = REGION.matcher(zone);
        return matcher.lookingAt() ? matcher.group() : OUTSIDE_OF_AWS;
    }

    public static boolean isRegion(String name) {
        return REGION.matcher(name).matches();
    }
}
