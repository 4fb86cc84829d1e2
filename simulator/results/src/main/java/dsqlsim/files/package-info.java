/**
 * Writes files whole, and loads resources and optional libraries. Start at {@code FileOutput} or {@code Resources}.
 * {@code JsonFormat} has the settings for Jackson.
 */
package dsqlsim.files;
