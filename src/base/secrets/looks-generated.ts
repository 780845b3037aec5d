// Recognises random text, such as a token.

const UUID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/i;

/** Random text changes between digits, capitals and small letters more often than `OrderService2`. */
export function looksGenerated(value: string): boolean {
  const isRandom = (word: string): boolean => {
    const parts = word.match(/[A-Z]?[a-z]+|[A-Z]+|\d+/g)?.length ?? 0;
    return (parts >= 4 && word.length < 3 * parts) || (word.length >= 20 && /\d\D/.test(word));
  };
  return UUID.test(value) || (value.match(/[a-z\d]{8,}/gi) ?? []).some(isRandom);
}
