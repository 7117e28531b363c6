// Chooses the Korean particle that fits the sound before it: `server1이(가)` becomes `server1이`, and `server2이(가)`
// becomes `server2가`.

/** The form after a final consonant and the form after a vowel. After ㄹ, 으로 takes the form for a vowel. */
const particleForms: Readonly<Record<string, readonly [string, string]>> = {
  '이(가)': ['이', '가'],
  '은(는)': ['은', '는'],
  '을(를)': ['을', '를'],
  '와(과)': ['과', '와'],
  '(으)로': ['으로', '로'],
  '(이)라는': ['이라는', '라는'],
  '(이)어야': ['이어야', '여야'],
};

type FinalSound = 'none' | 'rieul' | 'other';

/** The final sound of each digit's Korean name: 영, 일, 이, 삼, 사, 오, 육, 칠, 팔, 구. */
const digitEndings: readonly FinalSound[] = [
  'other',
  'rieul',
  'none',
  'other',
  'none',
  'none',
  'other',
  'rieul',
  'rieul',
  'none',
];

/** A remark in parentheses is not read aloud, so the word before it decides. */
function finalSound(before: string): FinalSound {
  const spoken = before
    .slice(-200)
    .replace(/(?<=\S)\([^()]*\)$/, '')
    .replace(/[\s)\]}'"”’.,:;]+$/, '');
  const last = spoken.at(-1) ?? '';
  if (/\d/.test(last)) return digitEndings[Number(last)] ?? 'none';
  const code = last.codePointAt(0) ?? 0;
  if (code >= 0xac00 && code <= 0xd7a3) {
    const final = (code - 0xac00) % 28;
    return final === 0 ? 'none' : final === 8 ? 'rieul' : 'other';
  }
  return latinFinalSound(/[a-z]*$/i.exec(spoken)?.[0] ?? '');
}

/**
 * Words in capitals or without a vowel are spelt out (엘, 알, 엠, 엔). Other words end as loanwords do: 브릭, 웹, 볼륨, but 체크.
 */
function latinFinalSound(word: string): FinalSound {
  if (!/[a-z]/.test(word) || !/[aeiouy]/i.test(word))
    return /[lr]$/i.test(word) ? 'rieul' : /[mn]$/i.test(word) ? 'other' : 'none';
  if (/le?$/.test(word)) return 'rieul';
  return /([mn]e?|ng|[aeiou]([bcp]|ck)|ook|[ei]t)$/.test(word) && !/(check|bit)$/.test(word) ? 'other' : 'none';
}

/** Resolves every `이(가)` and similar pair according to the text before it. All other text is unchanged. */
export function withParticles(text: string): string {
  return text.replace(/이\(가\)|은\(는\)|을\(를\)|와\(과\)|\(으\)로|\(이\)(?:라는|어야)/g, (mark, offset: number) => {
    const [afterConsonant = mark, afterVowel = mark] = particleForms[mark] ?? [];
    const ending = finalSound(text.slice(0, offset));
    return ending === 'none' || (mark === '(으)로' && ending === 'rieul') ? afterVowel : afterConsonant;
  });
}
