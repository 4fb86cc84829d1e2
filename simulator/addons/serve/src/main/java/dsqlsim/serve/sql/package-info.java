/** Splits and classifies SQL text, and holds the rules by which DSQL refuses statements. */
package dsqlsim.serve.sql;
