// What the services tell of themselves on one controller: Galera, Gluster, keepalived, Redis, Slurm, the web services.

export type {GaleraFacts, GaleraRecoveryFacts, GrastateFacts} from './galera.ts'; // FORWARD
export type {
  GlusterBrickFacts,
  GlusterFacts,
  GlusterPeerFacts,
  GlusterRepairFacts,
  GlusterVolumeFacts,
} from './gluster.ts'; // FORWARD
export type {KeepalivedFacts, KeepalivedSetup} from './keepalived.ts'; // FORWARD
export type {RedisClusterNodeFacts, RedisFacts, RedisInstanceFacts, SentinelFacts, SentinelPeerFacts} from './redis.ts'; // FORWARD
export type {SlurmClusterFacts, SlurmConfFacts, SlurmFacts} from './slurm.ts'; // FORWARD
export type {CertificateFacts, WebFacts, WebServiceFacts} from './web.ts'; // FORWARD
