package org.springframework.batch.core.scope.context;

import java.util.ArrayList;
import java.util.List;

/** Stands in for Spring Batch's registry of running steps, which the agent recognizes by this name. */
public class SynchronizationManagerSupport {
    public final List<String> running = new ArrayList<>();
}
