// What machines stand on: each kind of them has its own base and packages, and one kind's never replace another's.

import {describe, expect, it} from 'vitest';
import {baseName, baseRecipe, sameKind} from '../../src/lab/base-recipe.ts';
import {offeredPackages, RELEASES} from '../../src/lab/packages.ts';
import {repoName} from '../../src/lab/repository.ts';
import {parseTraits, TRAITS} from '../../src/lab/traits.ts';

const kinds = RELEASES.flatMap((release) => [
  {release, traits: []},
  {release, traits: parseTraits('ufw')},
  {release, traits: parseTraits('quick')},
  {release, traits: parseTraits('ubuntu,quick')},
  {release, traits: parseTraits('ubuntu')},
]);

describe('the base of a lab', () => {
  it('is another one for each release and each choice of traits, side by side', () => {
    const bases = kinds.map((kind) => baseName(kind, 'amd64'));
    for (const [n, one] of bases.entries()) {
      expect(bases.filter((other) => sameKind(one, other))).toEqual([one]);
      expect(one).toMatch(/^[a-z0-9+-]+$/);
      const kind = kinds[n] ?? {release: 'bookworm', traits: []};
      expect(sameKind(repoName(kind, one), one)).toBe(true);
    }
  });

  it('is replaced by the next of its kind, whose recipe has changed', () => {
    expect(sameKind('bullseye-ubuntu-0123456789ab', 'bullseye-ubuntu-ba9876543210')).toBe(true);
    expect(sameKind('bullseye-ubuntu-0123456789ab', 'bullseye-0123456789ab')).toBe(false);
  });

  it('has all that its traits ask for, and masks no unit that one of them needs', () => {
    const {packages, masked, files} = baseRecipe({
      release: 'bullseye',
      traits: parseTraits(Object.keys(TRAITS).join()),
    });
    for (const trait of Object.values(TRAITS)) {
      for (const name of trait.packages) expect(packages).toContain(name);
      for (const unit of trait.unmasks) expect(masked).not.toContain(unit);
      for (const file of trait.files) expect(files).toContain(file);
    }
  });

  it('knows "ubuntu" as all traits, and lists them in one order however they were typed', () => {
    expect(parseTraits('ubuntu')).toEqual(['os-release', 'networkd', 'cloud-init', 'usr-local', 'ufw', 'user']);
    expect(parseTraits('ufw, os-release')).toEqual(parseTraits('os-release,ufw'));
  });
});

it('offers the packages of the apps in the default lab', () => {
  expect(offeredPackages([]).flat()).toEqual(expect.arrayContaining(['jupyter-notebook', 'openbox']));
});
