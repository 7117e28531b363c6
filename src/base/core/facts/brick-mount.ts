// The file system that holds a controller's brick, or would hold it. It is read only for planning.

import type {Text} from '../message.ts';

export type BrickMountFacts = {
  /** It also holds the operating system or the services' data. */
  readonly isSystemDisk: boolean;
  readonly fstype: string;
  readonly options: readonly string[];
};

export type BrickMountReading = BrickMountFacts | {readonly unreadable: Text};
