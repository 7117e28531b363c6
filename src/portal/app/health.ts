// The health checks of a web service and the route that reports them.

export type HealthCheck = {
  /** If an essential check fails, `/healthz` returns 503. */
  readonly essential: boolean;
  /** Rejects if the dependency does not work. Times out after two seconds. */
  readonly check: () => Promise<void>;
};

export type HealthResponse = {
  readonly service: string;
  readonly status: 'ok' | 'degraded' | 'failed';
  readonly version: string;
  readonly node: string;
  readonly checks: Readonly<Record<string, 'ok' | 'failed'>>;
};

export type Health = {
  readonly add: (name: string, check: HealthCheck) => void;
  readonly ask: () => Promise<HealthResponse>;
};

const cacheMs = 1000;
const checkMs = 2000;

export function makeHealth(
  about: {readonly service: string; readonly version: string; readonly node: string},
  now: () => number,
): Health {
  const checks = new Map<string, HealthCheck>();
  let last: {readonly at: number; readonly answer: Promise<HealthResponse>} | undefined;
  const askNow = async (): Promise<HealthResponse> => {
    const results = await Promise.all([...checks].map(async ([name, one]) => ({name, one, ok: await passes(one)})));
    const failed = results.filter(({ok}) => !ok);
    const status = failed.some(({one}) => one.essential) ? 'failed' : failed.length > 0 ? 'degraded' : 'ok';
    return {...about, status, checks: Object.fromEntries(results.map(({name, ok}) => [name, ok ? 'ok' : 'failed']))};
  };
  return {
    add: (name, check) => void checks.set(name, check),
    ask: () => {
      if (last === undefined || now() - last.at >= cacheMs) last = {at: now(), answer: askNow()};
      return last.answer;
    },
  };
}

async function passes(one: HealthCheck): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined;
  const tooLong = new Promise<boolean>((resolve) => {
    timer = setTimeout(() => resolve(false), checkMs);
  });
  try {
    return await Promise.race([one.check().then(() => true), tooLong]);
  } catch {
    // A check reports failure by rejecting. Logging the reason is up to the check.
    return false;
  } finally {
    clearTimeout(timer);
  }
}
