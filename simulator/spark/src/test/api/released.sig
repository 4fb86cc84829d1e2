#Signature file v4.1
#Version 1.0

CLSS public final dsqlsim.spark.SparkJob
meth public static void main(java.lang.String[]) throws java.io.IOException
supr java.lang.Object
hfds BAD_INPUT,COMMANDS,INTERNAL_ERROR

CLSS abstract interface dsqlsim.spark.package-info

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

