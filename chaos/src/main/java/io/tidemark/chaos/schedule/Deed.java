package io.tidemark.chaos.schedule;

import io.tidemark.broker.types.ApiStatus;

/** @deprecated Use {@link FaultType}, whose constants these are. */
@Deprecated
@ApiStatus.Stable
public final class Deed {
    public static final FaultType KILL = FaultType.KILL;
    public static final FaultType STOP = FaultType.STOP;
    public static final FaultType RESTART = FaultType.RESTART;
    public static final FaultType PAUSE = FaultType.PAUSE;
    public static final FaultType RESUME = FaultType.RESUME;
    public static final FaultType LOSE_POWER = FaultType.LOSE_POWER;
    public static final FaultType SLOW = FaultType.SLOW;
    public static final FaultType ADD_BROKER = FaultType.ADD_BROKER;
    public static final FaultType REMOVE_BROKER = FaultType.REMOVE_BROKER;
    public static final FaultType ADD_CONTROLLER = FaultType.ADD_CONTROLLER;
    public static final FaultType REMOVE_CONTROLLER = FaultType.REMOVE_CONTROLLER;
    public static final FaultType ISOLATE = FaultType.ISOLATE;
    public static final FaultType ISOLATE_FROM_CONTROLLERS = FaultType.ISOLATE_FROM_CONTROLLERS;
    public static final FaultType REFUSE_CONNECTIONS = FaultType.REFUSE_CONNECTIONS;
    public static final FaultType CUT = FaultType.CUT;
    public static final FaultType CUT_ONE_WAY = FaultType.CUT_ONE_WAY;
    public static final FaultType SPLIT = FaultType.SPLIT;
    public static final FaultType STALL_REPLICATION = FaultType.STALL_REPLICATION;
    public static final FaultType STALL_PARTITION = FaultType.STALL_PARTITION;
    public static final FaultType HOLD_HIGH_WATERMARK = FaultType.HOLD_HIGH_WATERMARK;
    public static final FaultType LOSE_ANSWER = FaultType.LOSE_ANSWER;
    public static final FaultType LEAVE_UNANSWERED = FaultType.LEAVE_UNANSWERED;
    public static final FaultType ANSWER_ERROR = FaultType.ANSWER_ERROR;
    public static final FaultType DELAY_REQUEST = FaultType.DELAY_REQUEST;
    public static final FaultType CLOSE_CONNECTION = FaultType.CLOSE_CONNECTION;
    public static final FaultType EVICT = FaultType.EVICT;
    public static final FaultType SLOW_DISK = FaultType.SLOW_DISK;
    public static final FaultType FAIL_WRITES = FaultType.FAIL_WRITES;
    public static final FaultType FAIL_READS = FaultType.FAIL_READS;
    public static final FaultType FILL_DISK = FaultType.FILL_DISK;
    public static final FaultType FLIP_BIT = FaultType.FLIP_BIT;
    public static final FaultType REBALANCE = FaultType.REBALANCE;
    public static final FaultType MOVE_GROUP = FaultType.MOVE_GROUP;
    public static final FaultType KILL_GROUP_COORDINATOR = FaultType.KILL_GROUP_COORDINATOR;
    public static final FaultType MOVE_TRANSACTION = FaultType.MOVE_TRANSACTION;
    public static final FaultType KILL_TRANSACTION_COORDINATOR = FaultType.KILL_TRANSACTION_COORDINATOR;
    public static final FaultType HOLD_MARKERS = FaultType.HOLD_MARKERS;
    public static final FaultType ELECT = FaultType.ELECT;
    public static final FaultType SHUFFLE_LEADERS = FaultType.SHUFFLE_LEADERS;
    public static final FaultType ELECT_UNCLEAN = FaultType.ELECT_UNCLEAN;
    public static final FaultType ADVANCE_CLOCK = FaultType.ADVANCE_CLOCK;
    public static final FaultType SKEW = FaultType.SKEW;
    public static final FaultType HEAL_LINKS = FaultType.HEAL_LINKS;
    public static final FaultType HEAL = FaultType.HEAL;

    private Deed() {}
}
