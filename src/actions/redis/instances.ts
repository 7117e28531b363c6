// Ports, units and paths of the Redis instances and the sentinel on a controller.

import {redisPort, redisSecondPort} from '../../base/core/ports.ts';

/** One redis-server on a controller. Its restart marker (`mark`) is the base name of its unit. */
export type Instance = {
  readonly port: number;
  readonly unit: string;
  readonly mark: string;
  readonly file: string;
  readonly dataDir: string;
  readonly pidFile: string;
  readonly logFile: string;
  /** Replaces the unit's command. It is empty if the packaged template unit already uses this configuration file. */
  readonly command: string;
};

export const firstInstance: Instance = {
  port: redisPort,
  unit: 'redis-server.service',
  mark: 'redis-server',
  file: '/etc/redis/redis-6379.conf',
  dataDir: '/var/lib/redis',
  pidFile: '/run/redis/redis-server.pid',
  logFile: '/var/log/redis/redis-server.log',
  command: '/usr/bin/redis-server /etc/redis/redis-6379.conf --supervised systemd --daemonize no',
};

export const secondInstance: Instance = {
  port: redisSecondPort,
  unit: 'redis-server@6380.service',
  mark: 'redis-server@6380',
  file: '/etc/redis/redis-6380.conf',
  dataDir: '/var/lib/redis/6380',
  pidFile: '/run/redis-6380/redis-server.pid',
  logFile: '/var/log/redis/redis-server-6380.log',
  command: '',
};

export const sentinelUnit = 'redis-sentinel.service';
export const sentinelMark = 'redis-sentinel';
export const sentinelFile = '/etc/redis/sentinel-26379.conf';
