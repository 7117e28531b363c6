// Every action in the list can be planned, is explained in both languages, and validates its input.

import {describe, expect, it} from 'vitest';
import {plannerOf} from '../../src/actions/registry.ts';
import type {ActionForm} from '../../src/base/core/action-form.ts';
import {flagForField} from '../../src/base/core/action-form.ts';
import {forms} from '../../src/base/text/action-forms.ts';

const all: readonly ActionForm[] = forms;

describe('the list of actions', () => {
  it('names each action once, and each field of an action once', () => {
    const ids = all.map(({id}) => id);
    expect(ids).toEqual([...new Set(ids)]);
    for (const {fields} of all) {
      const names = fields.map(({name}) => name);
      expect(names).toEqual([...new Set(names)]);
    }
  });

  it('explains every action and every field in both languages', () => {
    for (const {title, explain, fields} of all) {
      for (const text of [title, explain, ...fields.map((field) => field.title)]) {
        expect(text.en).not.toBe('');
        expect(text.ko).not.toBe('');
      }
    }
  });

  it('has a planner for each action, and rejects an unknown name', () => {
    for (const {id} of all) expect(plannerOf(id).needs.length).toBeGreaterThan(0);
    expect(() => plannerOf('toString')).toThrow(/unknown action toString/);
  });

  it('lists the allowed values of every choice field', () => {
    const choices = all.flatMap(({fields}) => fields).filter(({kind}) => kind === 'choice');
    for (const field of choices) expect(field.choices?.length).toBeGreaterThan(1);
  });

  it('formats a flag as on the command line', () => {
    expect(flagForField({name: 'fromHost'})).toBe('--from-host');
  });
});
