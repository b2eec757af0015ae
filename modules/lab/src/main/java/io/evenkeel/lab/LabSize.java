package io.evenkeel.lab;

import java.util.List;

/** The nodes of the primary at the start, from the smallest size to the largest. The standby always has one node. */
public enum LabSize {
    /** One node with all roles, and no instance in the Auto Scaling group. This size starts fastest. */
    SINGLE(1, 0),
    /** Enough to lose the whole cluster. The data node is an instance, so a wrong replacement would be seen. */
    SMALL(1, 1),
    /** The cluster survives the loss of a data node. */
    MEDIUM(1, 2),
    /** The cluster also survives the loss of a master or a zone. */
    FULL(3, 2);

    private final int masters;
    private final int dataNodes;

    LabSize(int masters, int dataNodes) {
        this.masters = masters;
        this.dataNodes = dataNodes;
    }

    int masters() {
        return masters;
    }

    /** The instances of the Auto Scaling group. */
    int dataNodes() {
        return dataNodes;
    }

    List<String> masterRoles() {
        return this == SINGLE ? List.of("master", "data", "ingest") : List.of("master");
    }
}
