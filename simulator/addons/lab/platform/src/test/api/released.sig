#Signature file v4.1
#Version 1.0

CLSS public java.lang.Object
cons public init()
meth protected java.lang.Object clone() throws java.lang.CloneNotSupportedException
meth protected void finalize() throws java.lang.Throwable
 anno 0 java.lang.Deprecated(boolean forRemoval=false, java.lang.String since="9")
meth public boolean equals(java.lang.Object)
meth public final java.lang.Class<?> getClass()
meth public final void notify()
meth public final void notifyAll()
meth public final void wait() throws java.lang.InterruptedException
meth public final void wait(long) throws java.lang.InterruptedException
meth public final void wait(long,int) throws java.lang.InterruptedException
meth public int hashCode()
meth public java.lang.String toString()

CLSS public final org.teavm.classlib.java.security.TMessageDigest
cons public init()
meth public byte[] digest(byte[])
meth public static org.teavm.classlib.java.security.TMessageDigest getInstance(java.lang.String)
supr java.lang.Object
hfds K

CLSS public final org.teavm.classlib.java.util.TFormatter
cons public init()
cons public init(java.util.Locale)
meth public !varargs org.teavm.classlib.java.util.TFormatter format(java.lang.String,java.lang.Object[])
meth public !varargs org.teavm.classlib.java.util.TFormatter format(java.util.Locale,java.lang.String,java.lang.Object[])
meth public java.lang.String toString()
supr java.lang.Object
hfds SPECIFIER,USUAL_PRECISION,out
hcls Specifier

CLSS public final org.teavm.classlib.java.util.THexFormat
cons public init()
meth public java.lang.String formatHex(byte[])
meth public static org.teavm.classlib.java.util.THexFormat of()
supr java.lang.Object
hfds DIGITS,PLAIN

