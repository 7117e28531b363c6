// Galera's failure detection timeouts (the evs.* provider options).

/**
 * The survivors of a failure need several rounds to agree on a new view, for example if only one of them received the
 * failed member's last message. If install_timeout ends first, they evict each other and stay non-Primary until that
 * member returns. These options can be set on a running server, in this order.
 */
export const viewChangeOptions: readonly string[] = [
  'evs.inactive_timeout=PT15S',
  'evs.install_timeout=PT7.5S',
  'evs.join_retrans_period=PT0.25S',
];

/**
 * These timeouts evict an unresponsive member sooner: after a sudden failure, writes stall for 2.5 s instead of 6 s.
 * Servers and the arbitrator must use the same values, because each applies its own timeouts to the others.
 */
export const evsOptions: readonly string[] = [
  'evs.keepalive_period=PT0.5S',
  'evs.suspect_timeout=PT1.5S',
  ...viewChangeOptions,
  'evs.inactive_check_period=PT0.25S',
];
