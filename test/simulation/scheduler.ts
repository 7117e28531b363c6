// Virtual time: runs events in the order of their times, and lets all promises settle between two events.
//
// Simulated code may await only what an event resolves. Real I/O and real timers would make a run unrepeatable.

type Event = {readonly at: number; readonly order: number; action: (() => void) | null};

const isBefore = (a: Event, b: Event): boolean => a.at < b.at || (a.at === b.at && a.order < b.order);

export class Scheduler {
  /** Milliseconds since the start of the simulation. */
  now = 0;
  /** A binary heap. */
  readonly #events: Event[] = [];
  #added = 0;

  /** Returns a function that cancels the event. Events of the same time run in the order in which they were added. */
  after(ms: number, action: () => void): () => void {
    const event: Event = {at: this.now + Math.max(0, ms), order: this.#added++, action};
    const events = this.#events;
    let index = events.length;
    for (; index > 0 && isBefore(event, events[(index - 1) >> 1]); index = (index - 1) >> 1)
      events[index] = events[(index - 1) >> 1];
    events[index] = event;
    return () => {
      event.action = null;
    };
  }

  sleep(ms: number): Promise<void> {
    return new Promise((resolve) => void this.after(ms, resolve));
  }

  /**
   * Runs the events of the next `ms`, and calls `check` after each one. Resolves to true as soon as `check` returns
   * true, and to false when the time is up. Rejects with whatever an event or `check` throws.
   */
  run(ms: number, check: () => boolean | undefined = () => false): Promise<boolean> {
    const end = this.now + ms;
    return new Promise((resolve, reject) => {
      // A tick that is requested by a microtask runs when no microtask is left.
      const requestStep = (): void => process.nextTick(step);
      const settled = Promise.resolve();
      const step = (): void => {
        try {
          if (check() === true) resolve(true);
          else if (this.#runNext(end)) void settled.then(requestStep);
          else resolve(false);
        } catch (thrown) {
          reject(thrown);
        }
      };
      void settled.then(requestStep);
    });
  }

  #runNext(end: number): boolean {
    while (this.#events.length > 0 && this.#events[0].at <= end) {
      const {at, action} = this.#takeFirst();
      if (action === null) continue;
      this.now = at;
      action();
      return true;
    }
    this.now = end;
    return false;
  }

  #takeFirst(): Event {
    const events = this.#events;
    const first = events[0];
    const last = events.pop();
    if (events.length === 0) return first;
    let index = 0;
    for (let child = 1; child < events.length; child = 2 * index + 1) {
      if (child + 1 < events.length && isBefore(events[child + 1], events[child])) child += 1;
      if (!isBefore(events[child], last)) break;
      events[index] = events[child];
      index = child;
    }
    events[index] = last;
    return first;
  }
}
