// What each probe reads: plain facts as one host tells them, before anybody judges; by service in the folder of the same name.

export type {
  AccountNumbers,
  DiskFacts,
  GrafanaStanding,
  HostFacts,
  ReachFacts,
  SurveyFacts,
  UnitFacts,
} from './facts/host.ts';
export type {
  CertificateFacts,
  GaleraFacts,
  GaleraRecoveryFacts,
  GlusterBrickFacts,
  GlusterFacts,
  GlusterPeerFacts,
  GlusterVolumeFacts,
  GrastateFacts,
  KeepalivedFacts,
  KeepalivedSetup,
  RedisClusterNodeFacts,
  RedisFacts,
  RedisInstanceFacts,
  SentinelFacts,
  SentinelPeerFacts,
  SlurmClusterFacts,
  SlurmConfFacts,
  SlurmFacts,
  WebFacts,
  WebServiceFacts,
} from './facts/services.ts';
