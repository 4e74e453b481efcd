import { ts } from '#compiler';
import { descendants, type Replacement, replace, type SlipRule } from './code.ts';
import {
  binary,
  EQUALITIES,
  inner,
  isCondition,
  isNegation,
  methodCall,
  ORDERINGS,
  outer,
  text,
} from './syntax.ts';
import { declarationOf, envCall, isKeyed, kindOf, mayBe, mayBeMissing } from './types.ts';

/** `count > n / 2` and `ms / 2` are fine, so this looks only at uses that need a whole number. */
const division: SlipRule = (node, code) => {
  const quotient = binary(node, '/');
  if (quotient === undefined || kindOf(node, code) !== 'number') return undefined;
  const mayBeFraction = (one: ts.Node): boolean =>
    Boolean(
      methodCall(one, 'floor', 'ceil', 'trunc', 'round', 'setTimer') || binary(one, '|', '>>', '>>>'),
    ) ||
    (ts.isPrefixUnaryExpression(one) && one.operator === ts.SyntaxKind.TildeToken);
  const hasFraction = descendants(node).some((one) => methodCall(one, 'random', 'now') || binary(one, '%'));
  if (hasFraction || ts.findAncestor(node, mayBeFraction)) return undefined;
  const use = outer(node).parent;
  const [sum, product] = [binary(use, '+'), binary(use, '*')];
  const needsInteger =
    (sum && [text(sum.left), text(sum.right)].includes('1')) ||
    (product && text(product.right) === text(quotient.right)) ||
    binary(use, ...EQUALITIES) ||
    ts.isElementAccessExpression(use);
  if (!needsInteger) return undefined;
  return {
    message: `\`/\` doesn't round: 3 / 2 is 1.5. Write \`Math.floor(${text(node)})\`.`,
    fix: replace(node, `Math.floor(${node.getText()})`),
  };
};

const floorDivision: SlipRule = (node) => {
  const value = ts.isVariableDeclaration(node)
    ? node.initializer
    : ts.isReturnStatement(node)
      ? node.expression
      : binary(node, '=')?.right;
  const comment =
    value && /^ *\/\/ *(\d+( *[-+] *\d+)?);? *\r?\n/.exec(node.getSourceFile().text.slice(value.end));
  if (!comment) return undefined;
  return {
    message: '`//` starts a comment. To divide and round down, write `Math.floor(a / b)`.',
    fix: replace(value, `Math.floor(${value.getText()} / ${comment[1]})`),
  };
};

const power: SlipRule = (node) => {
  const xor = binary(node, '^');
  if (!xor || !/(^|\* ?)(2|10)$/.test(text(xor.left))) return undefined;
  return { message: '`^` is exclusive or. For a power, write `**`.', fix: replace(xor.operatorToken, '**') };
};

const chainedComparison: SlipRule = (node) => {
  const second = binary(node, ...ORDERINGS) ?? binary(node, ...EQUALITIES);
  const first = second && binary(second.left, ...(binary(node, ...ORDERINGS) ? ORDERINGS : EQUALITIES));
  if (!second || !first || ts.isParenthesizedExpression(second.right)) return undefined;
  return {
    message: `Comparisons can't be chained. Write \`${text(first)} && ${text(first.right)} ${text(second.operatorToken)} ${text(second.right)}\`.`,
    codes: [2365, 2367],
  };
};

const bareAlternative: SlipRule = (node, code) => {
  const either = binary(node, '||');
  const test = either && binary(either.left, ...EQUALITIES);
  if (!either || !test || !isCondition(node) || !code.checker.getTypeAtLocation(either.right).isLiteral())
    return undefined;
  return {
    message: `\`|| ${text(either.right)}\` compares nothing. Repeat the comparison: \`${text(test.left)} ${text(test.operatorToken)} ${text(either.right)}\`.`,
    fix: replace(
      either.right,
      `${test.left.getText()} ${text(test.operatorToken)} ${either.right.getText()}`,
    ),
  };
};

const negatedOperand: SlipRule = (node, code) => {
  const test = binary(node, 'in', 'instanceof', ...ORDERINGS, ...EQUALITIES);
  if (!test || !isNegation(test.left) || mayBe(test.right, ts.TypeFlags.BooleanLike, code)) return undefined;
  return {
    message: `\`!\` applies only to \`${text(test.left.operand)}\`. Put the whole test in parentheses: \`!(…)\`.`,
    fix: replace(node, `!(${node.getText().slice(1)})`),
    codes: [2322, 2358, 2365, 2367],
  };
};

const wrongEquals: SlipRule = (node) => {
  const test = binary(node, '==', '===');
  if (test && ts.isExpressionStatement(node.parent))
    return {
      message: 'This comparison changes nothing. To assign, write `=`.',
      fix: replace(test.operatorToken, '='),
    };
  const assignment = binary(node, '=');
  if (assignment === undefined) return undefined;
  if (ts.isIfStatement(node.parent))
    return {
      message: '`=` assigns. To compare, write `===`.',
      fix: replace(assignment.operatorToken, '==='),
    };
  const sign = /^([-+]) /.exec(assignment.right.getFullText())?.[1];
  if (sign === undefined) return undefined;
  return {
    message: `\`=${sign}\` replaces the value. Write \`${sign}=\`.`,
    fix: replace(assignment.operatorToken, '+='),
  };
};

const truthiness: SlipRule = (node, code) => {
  if (!isCondition(node) || ts.isParenthesizedExpression(node) || ts.isBinaryExpression(node))
    return undefined;
  const [kind, name] = [kindOf(node, code), text(node)];
  const tested = (test: string): Replacement[] => replace(node, `(${node.getText()}${test})`);
  if ((kind === 'array' || isKeyed(kind)) && !mayBeMissing(node, code)) {
    const size = kind === 'array' ? 'length' : 'size';
    return { message: `An empty ${kind} counts as true. Test \`${name}.${size}\`.`, fix: tested(`.${size}`) };
  }
  if (kind !== 'number' || /\.(length|size)$/.test(node.getText())) return undefined;
  if (methodCall(node, 'indexOf', 'findIndex'))
    return {
      message: '"Not found" is -1, which counts as true, and index 0 counts as false. Compare with `>= 0`.',
      fix: tested(' >= 0'),
    };
  if (mayBeMissing(node, code)) {
    const missing = mayBe(node, ts.TypeFlags.Undefined, code) ? 'undefined' : 'null';
    return {
      message: `0 counts as false, just like ${missing}. Compare \`${name}\` with \`${missing}\`.`,
      fix: tested(' != null'),
    };
  }
  const source = declarationOf(ts.isCallExpression(node) ? node.expression : node, code);
  const isId = source?.getChildren().some((one) => ts.isTypeReferenceNode(one) && text(one) === 'NodeId');
  if (!isId) return undefined;
  return {
    message: `Node 0 counts as false, and -1 as true. Compare \`${name}\` with the value that you mean.`,
    fix: tested(' >= 0'),
  };
};

const defaultForZero: SlipRule = (node, code) => {
  const either = binary(node, '||');
  if (!either || isCondition(node) || kindOf(either.right, code) !== 'number') return undefined;
  const fallback = code.checker.getTypeAtLocation(either.right);
  if (fallback.isNumberLiteral() && fallback.value === 0) return undefined;
  const isStored = descendants(either.left).some((one) => envCall(one, code, 'get'));
  if (!isStored && !mayBeMissing(either.left, code)) return undefined;
  return {
    message: `\`||\` also replaces 0 with \`${text(either.right)}\`. Use \`??\` on the value that may be undefined.`,
    fix: replace(node, `(${either.left.getText()} === 0 ? 0 : ${node.getText()})`),
  };
};

const nullForUndefined: SlipRule = (node, code) => {
  const test = binary(node, '===', '!==');
  if (test?.right.kind !== ts.SyntaxKind.NullKeyword) return undefined;
  const source = declarationOf(test.left, code);
  const value = (source && ts.isVariableDeclaration(source) && source.initializer) || test.left;
  const isNeverNull = !mayBe(test.left, ts.TypeFlags.Null, code) || envCall(inner(value), code, 'get');
  if (
    !isNeverNull ||
    !mayBe(test.left, ts.TypeFlags.Undefined, code) ||
    binary(node.parent, '&&', '||')?.getText().includes('undefined')
  )
    return undefined;
  return {
    message: `A missing value is undefined, not null. Write \`${text(test.left)} ${text(test.operatorToken)} undefined\`.`,
    fix: replace(test.right, 'undefined'),
    causes: (error) => source !== undefined && error.pos > node.pos && declarationOf(error, code) === source,
  };
};

const emptyStorage: SlipRule = (node, code) => {
  if (!envCall(node, code, 'get')) return undefined;
  const value = outer(node);
  const use = value.parent;
  const conversion = ts.isCallExpression(use) ? text(use.expression) : '';
  const isConverted = conversion === 'String' || conversion === 'Number';
  const assignment = binary(isConverted ? outer(use).parent : use, '=');
  if (!assignment || (!isConverted && mayBeMissing(value, code))) return undefined;
  const result = conversion === 'String' ? "the text 'undefined'" : 'NaN';
  const effect = isConverted ? `\`${conversion}\` turns that into ${result}` : "a cast doesn't change that";
  return {
    message: `On the first start, \`get\` returns undefined, and ${effect}. Add a default with \`??\`.`,
    fix: replace(assignment, `${node.getText()} === undefined || (${assignment.getText()})`),
  };
};

const missingBraces: SlipRule = (node) => {
  const isLoop = ts.isForOfStatement(node);
  const body = isLoop
    ? node.statement
    : ts.isIfStatement(node)
      ? (node.elseStatement ?? node.thenStatement)
      : undefined;
  if (body === undefined || ts.isBlock(body) || !ts.isBlock(node.parent)) return undefined;
  if (ts.isEmptyStatement(body))
    return {
      at: body,
      message: 'This `;` is the whole body, so the code after it always runs once. Remove it.',
      fix: replace(body, ''),
    };
  const indent = (one: ts.Node): number =>
    /\n([ \t]*)$/.exec(one.getFullText().slice(0, one.getLeadingTriviaWidth()))?.[1]?.length ?? -1;
  const next = node.parent.statements.find(({ pos }) => pos === node.end);
  if (next === undefined || indent(body) <= indent(node) || indent(next) !== indent(body)) return undefined;
  return {
    at: next,
    message: `Despite its indentation, this line is not part of the \`${isLoop ? 'for' : 'if'}\` above. Put braces around the body.`,
    fix: [...replace(body, `{ ${body.getText()}`), ...replace(next, `${next.getText()} }`)],
  };
};

const plainQuotes: SlipRule = (node) =>
  ts.isStringLiteral(node) && /\$\{[\w.]+\}/.test(node.text)
    ? {
        message: 'Values are inserted only into strings in backticks. Replace the quotes with backticks.',
        fix: replace(node, `\`${node.getText().slice(1, -1)}\``),
      }
    : undefined;

const classAsError: SlipRule = (node, code) => {
  const isRejection = ts.isCallExpression(node) && /(^|\.)reject$/.test(node.expression.getText());
  const value = ts.isThrowStatement(node) ? node.expression : isRejection ? node.arguments[0] : undefined;
  const made = value && code.checker.getTypeAtLocation(value).getConstructSignatures()[0];
  if (!value || !made) return undefined;
  return {
    message: `\`${text(value)}\` is the class, not an error. Create one: \`new ${text(value)}(${made.parameters.length > 0 ? '…' : ''})\`.`,
    fix: replace(value, `new ${value.getText()}()`),
  };
};

const firstMatchOnly: SlipRule = (node) => {
  const pattern = methodCall(node, 'replace')?.args[0];
  if (!pattern || !/^\/\(?(\[[^\]]+\]|\\\w|.)\)?\/[isu]*$/.test(pattern.getText())) return undefined;
  return {
    message: `\`replace\` changes only the first match. To change all, add the flag \`g\`: \`${text(pattern)}g\`.`,
    fix: replace(pattern, `${pattern.getText()}g`),
  };
};

export const EXPRESSION_RULES: readonly SlipRule[] = [
  chainedComparison,
  bareAlternative,
  negatedOperand,
  wrongEquals,
  floorDivision,
  power,
  missingBraces,
  emptyStorage,
  nullForUndefined,
  division,
  plainQuotes,
  classAsError,
  firstMatchOnly,
  truthiness,
  defaultForZero,
];
