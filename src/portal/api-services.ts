// The services that serve JSON or WebSocket connections.

import type {ServiceLoaders} from './serve.ts';

export const apiServices: ServiceLoaders = {
  auth: async () => (await import('./auth/register-auth.ts')).registerAuth,
  jobs: async () => (await import('./jobs/register-jobs.ts')).registerJobs,
  files: async () => (await import('./files/register-files.ts')).registerFiles,
  metrics: async () => (await import('./metrics/register-metrics.ts')).registerMetrics,
  realtime: async () => (await import('./realtime/register-realtime.ts')).registerRealtime,
};
