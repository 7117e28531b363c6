// The lab of a long run's shards that need only the usual cluster. It is deployed once, and then starts from its save.

import {readFile, writeFile} from 'node:fs/promises';
import {openLab} from '../../src/lab/handle.ts';
import {labRoot} from '../../src/lab/paths.ts';
import {takeDown} from '../../src/lab/take-down.ts';
import {bringUp, deployedLab, labName} from '../../test/lab/support/deployed-lab.ts';
import {saveJournals} from '../../test/lab/support/journals.ts';
import {wipe} from '../../test/lab/support/take-down.ts';
import {say} from './step.ts';

const tag = 'deployed';

export class SharedLab {
  #state: 'absent' | 'intact' | 'spoiled' | 'down' = 'absent';
  /** The save has only the disks, but tests also edit the file. */
  #configText = '';

  /** Resolves when the lab is as it was deployed. It may still be booting, which `deployedLab` waits for. */
  async provide(): Promise<void> {
    if (this.#state === 'absent') await this.#deploy();
    else if (this.#state !== 'intact') await this.#restore();
    this.#state = 'intact';
  }

  spoil(): void {
    if (this.#state === 'intact') this.#state = 'spoiled';
  }

  /** Frees the CPUs for a shard that has a lab of its own. */
  async park(): Promise<void> {
    if (this.#state === 'absent' || this.#state === 'down') return;
    await this.#powerOff();
    await takeDown(labRoot(process.env), labName, false, () => undefined);
    this.#state = 'down';
  }

  async remove(): Promise<void> {
    await wipe(labName);
    this.#state = 'absent';
  }

  async #deploy(): Promise<void> {
    say('shared lab: deploy and save');
    await wipe(labName);
    const {lab, config} = await deployedLab();
    await lab.save(tag);
    this.#configText = await readFile(config, 'utf8');
  }

  async #restore(): Promise<void> {
    say('shared lab: restore');
    if (this.#state === 'down') await bringUp();
    else await saveJournals(labName);
    const lab = await openLab(labName);
    await lab.restore(tag);
    await writeFile(lab.config, this.#configText, {mode: 0o600});
  }

  /** An orderly shutdown would only waste time on disks that the save replaces. */
  async #powerOff(): Promise<void> {
    await saveJournals(labName);
    const lab = await openLab(labName);
    const running = (await lab.status()).filter(({power}) => power === 'on');
    if (running.length > 0) await lab.poweroff(running.map(({name}) => name));
  }
}
