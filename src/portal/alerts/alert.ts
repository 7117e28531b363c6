// The types that the notifier and the channels share.

import type {ClusterConfig} from '../../engine/config/schema.ts';

export type Channel = NonNullable<ClusterConfig['alerts']>['channels'][number];

/** The payload of a webhook (docs/configure/alerts.md#slack-and-webhooks). */
export type Alert = {
  /** The same for every attempt to send this message, on every controller. */
  readonly id: string;
  readonly cluster: string;
  readonly sender: string;
  readonly state: 'firing' | 'resolved' | 'test';
  readonly level: 'critical' | 'warning' | 'info';
  /** The same for an incident and its resolution. */
  readonly key: string;
  readonly subject: string;
  readonly text: string;
  readonly incident?: object;
};

export type Delivery = {
  /** Set if a mail server accepted only some recipients. `deferred` lists those that it may accept later. */
  readonly refused?: {readonly reason: string; readonly deferred: readonly string[]};
};
