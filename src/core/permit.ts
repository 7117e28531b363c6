// A Permit is the capability to change a host. Only the Runner creates one, which test/architecture.test.ts enforces,
// so monitoring code cannot change anything.

/** Stands for one confirmed plan. Made in src/runner/permit.ts and nowhere else. */
export class Permit {
  readonly runId: string;
  readonly planHash: string;

  constructor(runId: string, planHash: string) {
    this.runId = runId;
    this.planHash = planHash;
  }
}
